/**
 * Self-contained saved models: {@code model.npy} holds θ, and {@code model.json} beside it holds
 * the architecture and the preprocessing fitted during training. {@link
 * dev.starling.saved.SavedModel} loads both from whichever path the user gives.
 */
package dev.starling.saved;
