/**
 * The wire format of the data plane: frames that are encoded and decoded in place in the
 * transport's memory.
 *
 * <p>A push is split into frames: one or more of versions, then one or more of parameters. Each
 * frame is one transport message with a complete header, so it can be processed on its own without
 * reassembly. All numbers are little-endian. Offsets are relative to the start of the frame:
 *
 * <pre>
 *   offset  bytes  field
 *        0      4  protocol        0x01525453: the bytes "STR" and the protocol's version, 1
 *        4      1  kind            frame type: see below
 *        5      1  encoding        1 = plain: int64 per version or value, float32 per parameter
 *        6      2  flags           0; a frame with an undefined bit set is rejected
 *        8      8  run             the run's random identifier
 *       16      4  source          sending learner, 0 or more
 *       20      4  target          receiving learner, 0 or more
 *       24      8  push sequence   counted by the source, 0 or more; for other kinds see below
 *       32      8  source version  the source's own version at the start of the push, 0 or more
 *       40      8  integral term   of the gossip-rate controller: finite float64, 0 if none
 *       48      4  offset          index of the first version column or parameter, 0 or more;
 *                                  0 for a value
 *       52      4  length          number of payload elements, 1 or more
 *       56      …  payload         8 or 4 bytes per element; the frame ends with the last one
 *
 *        0              4       5       6       8              12              16
 *        +--------------+-------+-------+-------+---------------+---------------+
 *      0 |   protocol   | kind  | enc.  | flags |              run              |
 *        +--------------+-------+-------+-------+---------------+---------------+
 *     16 |    source    |        target         |         push sequence         |
 *        +--------------+-----------------------+-------------------------------+
 *     32 |            source version            |         integral term         |
 *        +--------------+-----------------------+-------------------------------+
 *     48 |    offset    |        length         |           payload …           |
 *        +--------------+-----------------------+-------------------------------+
 * </pre>
 *
 * <p>Kinds 1 and 2 form a push, kinds 3 to 13 are the messages of the difference exchange, and
 * kinds 16 and 17 connect pipeline stages; {@link dev.starling.learning.message.FrameKind}
 * describes them all. In the table, V stands for versions, P for parameters and 1 for a single
 * value. In an exchange, the sequence field holds the request number, counted by the requester, or
 * the ticket, counted by the granter:
 *
 * <pre>
 *   kind                       payload  sequence     value
 *      1  push versions           V     push
 *      2  push parameters         P     push
 *      3  request                 1     request      0
 *      4  grant                   1     request      the ticket
 *      5  refusal                 1     request      0
 *      6  model versions          V     ticket
 *      7  model parameters        P     ticket
 *      8  difference              1     ticket       number of leading parameters it covers
 *      9  difference versions     V     ticket
 *     10  difference parameters   P     ticket
 *     11  query                   1     ticket       index of the first missing parameter
 *     12  receipt                 1     ticket       0
 *     13  gone                    1     ticket       0
 *     14  number                  1     message      float64 sent with a model of kinds 6 and 7
 *     15  packed model            P     message      a compressed model, in 4-byte words
 *     16  pass                    P     micro-batch  a stage's output for the next stage
 *     17  pass gradient           P     micro-batch  the loss gradient, then the loss
 *     18  node demand             1     push         what the sending node's controller needs
 *     19  node versions           V     push         as 1, for several learners of the node
 *     20  node parameters         P     push         as 2, quantized; the length is in words
 * </pre>
 *
 * <p>Kind 21 carries Adam's second moment. Kinds 22 and 23 are the request of an exchange between
 * machines, 24 and 25 its reply, and 26 and 27 a move and its versions within a machine. In kinds
 * 23, 25 and 26, the field of the integral term holds the drift correction's 1/T.
 *
 * <p>A kind may be added without changing the protocol version: a reader rejects unknown kinds, and
 * a run sends a kind only if its settings enable it.
 *
 * <p>If the frame is 8-byte aligned, every field is naturally aligned and the payload is 8-byte
 * aligned. Aeron starts every fragment at such an address.
 *
 * <p>There is no checksum: shared memory needs none, and TCP and UDP have their own. The effect of
 * a flipped bit is limited by {@link dev.starling.wire.FrameFlyweight#wrap}, which validates each
 * field before use, and by the learner, which validates the values before mixing them.
 *
 * <p>{@link dev.starling.wire.FrameWriter} writes frames directly from θ into a claimed region of
 * the transport's memory, and {@link dev.starling.wire.FrameFlyweight} reads them in place. Neither
 * allocates per frame. Loading either class fails on a big-endian machine, because parameters are
 * never byte-swapped.
 */
package dev.starling.wire;
