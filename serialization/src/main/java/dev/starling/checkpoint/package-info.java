/**
 * Durable learner state. The output of {@link dev.starling.learning.Learner#save} is stored as a
 * checksummed image, in two alternating files so that a crash always leaves one intact.
 *
 * <p>An image is a header followed by sections, little-endian, without padding or trailing bytes:
 *
 * <pre>
 *   offset  bytes  header
 *        0      8  format     0x02504B434C525453: the bytes "STRLCKP" and the format's version, 2
 *        8      8  run        the run's identifier, the same as in frames
 *       16      8  sequence   from 0, increasing with each image of a learner
 *       24      8  bytes      size of the whole image, including the header
 *       32      4  learner    0 or more
 *       36      4  sections   0 or more
 *       40      8  run time   ns since the run started, 0 or more
 *       48      8  updates    number of updates made to the model, 0 or more
 *       56      4  reserved   0
 *       60      4  checksum   CRC-32C of bytes 0 to 59
 *
 *   offset  bytes  section
 *        0      4  kind       1 = values: a sequence of int32, int64 and float64;
 *                             2 = parameters: float32
 *        4      4  index      position among the sections, from 0
 *        8      8  length     n: payload size in bytes
 *       16      n  payload
 *     16+n      4  checksum   CRC-32C of the section's preceding bytes
 * </pre>
 *
 * <p>Sections follow the order in which the state is written: a parameter section for each vector,
 * and a value section for everything between two vectors. The values are opaque here; the learner's
 * state starts with its own format version ({@code LearnerStateFormat}). Thus θ and the momentum
 * are parameter sections, while versions, clocks, random streams, sample order and counters are in
 * value sections.
 *
 * <p>CRC-32C detects every burst error of up to 32 bits. Lengths, counts and indices are validated
 * against the available bytes before use, and no allocation depends on them. An image is at most
 * {@link dev.starling.checkpoint.Checkpoint#MAX_BYTES}.
 */
package dev.starling.checkpoint;
