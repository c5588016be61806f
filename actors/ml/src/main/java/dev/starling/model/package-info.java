/**
 * Models, mini-batches, and the local training task of a learner.
 *
 * <p>A {@link dev.starling.model.Model} is a function of θ with a gradient, and the only interface
 * that a custom model implements. {@link dev.starling.model.Models} parses model names:
 *
 * <table>
 *   <caption>Models</caption>
 *   <tr><th>name</th><th>task</th><th>model</th></tr>
 *   <tr><td>{@code linear}</td><td>regression</td><td>linear regression, loss ½(y − t)²</td></tr>
 *   <tr><td>{@code logistic}</td><td>binary classification</td>
 *       <td>logistic regression, one output</td></tr>
 *   <tr><td>{@code softmax}</td><td>classification</td><td>multinomial logistic regression</td></tr>
 *   <tr><td>{@code mlp:100,50:tanh}</td><td>both</td><td>hidden layers of these widths, {@code relu}
 *       by default; then softmax, or one linear output with squared loss</td></tr>
 *   <tr><td>{@code tabular:128,64}</td><td>both</td><td>an embedding per column, then hidden layers
 *       with dropout</td></tr>
 *   <tr><td>{@code lenet}</td><td>classification</td><td>a CNN for square images</td></tr>
 *   <tr><td>{@code lenet5}</td><td>classification</td><td>LeNet-5, a smaller CNN</td></tr>
 *   <tr><td>{@code dl4j:FILE}</td><td>both</td><td>a network saved by DL4J</td></tr>
 *   <tr><td>{@code python:FILE:NAME}</td><td>both</td><td>a PyTorch module</td></tr>
 *   <tr><td>{@code class:NAME}</td><td>custom</td><td>a public class that implements {@code Model},
 *       with a public constructor {@code (int features, int classes, int maxBatch)}</td></tr>
 * </table>
 *
 * <p>θ is a flat vector: any embeddings, and for each layer in order, its weights W (inputs ×
 * outputs, row-major) and then its biases. Saved models use the same layout.
 *
 * <p>A training step gathers a batch and runs the forward pass, the loss and the backward pass
 * without allocating. Matrix products run off-heap in BLAS ({@link dev.starling.params.Kernels}),
 * the rest in loops over arrays. Learners on one thread share a model, a batch and a gradient; none
 * of these may be used by two threads at a time. Results are bit-identical for the same inputs on
 * the same BLAS kernel; the element-wise functions are bit-identical on every JDK.
 */
package dev.starling.model;
