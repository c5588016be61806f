/**
 * Networks of Eclipse Deeplearning4j as models of Starling: {@code dl4j:FILE}, and {@code lenet},
 * which is one of them.
 *
 * <p>DL4J computes the gradient, with what the network's configuration adds to it (regularisation,
 * clipping); the learner makes the step. θ is DL4J's flat vector of parameters. {@link
 * dev.starling.model.dl4j.NetworkFamily} is all that others see, and the one class here that can be
 * loaded without DL4J.
 */
package dev.starling.model.dl4j;
