/**
 * Authenticated encryption (the "seal") for frames sent to another machine: a sealed frame is
 * confidential and provably comes from a node of the run. The seal wraps whole frames of {@link
 * dev.starling.wire} and treats their content as opaque.
 *
 * <pre>
 *   offset  bytes  field
 *        0      4  protocol  0x01535453: the bytes "STS" and the version, 1
 *        4      4  stream    Aeron stream id of the receiving lane
 *        8      8  run       run key
 *       16      8  sender    identifies one publication of one start of one node
 *       24      8  number    the sender's sequence number, from 0
 *       32      …  frame     AES-128-GCM ciphertext
 *        …     16  tag       AES-GCM authentication tag
 * </pre>
 *
 * <p>The header need not be authenticated as associated data. Changing sender, stream or number
 * selects another key or nonce, so authentication fails; a changed run key is rejected outright.
 *
 * <p>{@link dev.starling.cluster.seal.RunSeal} creates a {@link
 * dev.starling.cluster.seal.FrameSealer} for each publication; each lane has a {@link
 * dev.starling.cluster.seal.FrameOpener}. {@code SealKey} describes the key derivation.
 */
package dev.starling.cluster.seal;
