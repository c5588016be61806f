/**
 * A saved model as a thing of its own: {@code model.npy} holds θ, and {@code model.json} beside it
 * what θ means and all that training learnt of the data. {@link dev.starling.saved.SavedModel}
 * opens both by whichever name a user gives.
 */
package dev.starling.saved;
