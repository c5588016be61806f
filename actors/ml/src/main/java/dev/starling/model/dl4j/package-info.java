/**
 * Eclipse Deeplearning4j networks as Starling models: {@code dl4j:FILE} and the built-in {@code
 * lenet}.
 *
 * <p>Except for {@code lenet}, DL4J computes the gradient, including the configured regularization
 * and clipping; the learner's optimizer takes the step. θ is DL4J's flat parameter vector. {@link
 * dev.starling.model.dl4j.NetworkFamily} is the entry point for model names, and the only class
 * here that can be loaded without DL4J.
 *
 * <p>Starling computes the plain convolutions of any network itself. The exported {@code
 * model.dl4j.zip} has the normalizer of the user's zip, if that file is still in place, and
 * otherwise an equivalent of Starling's scaling.
 */
package dev.starling.model.dl4j;
