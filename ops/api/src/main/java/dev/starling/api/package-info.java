/**
 * Starling inside another program: what is public here stays, and is all that such a program needs.
 *
 * <p>A {@link dev.starling.api.StarlingNode} runs learners in this JVM, alone or with others. It is
 * given {@link dev.starling.api.TrainingData} in a {@link dev.starling.api.TrainingPlan}, answers
 * with a {@link dev.starling.api.Training} to follow, and that ends with a {@link
 * dev.starling.api.TrainedModel}, which predicts.
 */
package dev.starling.api;
