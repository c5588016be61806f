/**
 * The benchmark of time to accuracy on network namespaces with rate-limited links, beside PyTorch.
 */
package dev.starling.ops.bench.lan;
