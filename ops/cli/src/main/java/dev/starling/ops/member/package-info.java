/**
 * The protocol between {@code starling member} and the client that has started it, such as the
 * Python package. This is the contract for clients in other languages.
 *
 * <ol>
 *   <li>The client creates an empty file without a name, such as with {@code memfd_create}, and
 *       starts {@code starling member --group NAME --file /proc/self/fd/N --parent PID} with that
 *       descriptor inherited.
 *   <li>The client writes the layout to standard input as one line of JSON, and keeps the pipe
 *       open. {@code tensors} are mixed. {@code copied} tensors are never mixed, but arrive with
 *       each whole model: a peer's, or the consensus. {@code frozen} tensors, and the texts {@code
 *       type} and {@code hash}, are only compared between members. The limit is 536,000,000 values.
 *   <li>The node restricts the file to its owner, reserves every page, and prints the event {@code
 *       mapped}. The client maps the file, and sets {@code LOADED}.
 *   <li>The client serves both queues every few milliseconds until the node prints {@code joined}.
 *   <li>The node ends when its input closes or the process PID ends. If the node dies, the client
 *       starts the same command with the same file, and keeps training meanwhile.
 * </ol>
 *
 * <p>A layout looks like this, on one line:
 *
 * <pre>
 * {"version":2,"tensors":[{"name":"w","shape":[65,48],"type":"float32"}],
 *  "copied":[{"name":"mask","shape":[8]}],"frozen":[{"name":"b","shape":[3],"hash":"ab12"}]}
 * </pre>
 *
 * <p>Each event is one line of JSON on standard output. Nothing follows {@code joined} or {@code
 * error}.
 *
 * <ul>
 *   <li>{@code mapped}: {@code version}; {@code bytes} of the file; {@code offsets}, the index in θ
 *       of each of {@code tensors} and then of {@code copied}; {@code length} of θ; {@code inbox}
 *       and {@code outbox}, each with the byte offsets {@code records} and {@code values}, the
 *       number of records {@code slots}, and the number of values {@code capacity}
 *   <li>{@code joined}: {@code address}, {@code slot}, {@code adopted} (whether θ is a peer's
 *       model), {@code donor} (that peer's address, or null), {@code web} (URL or null)
 *   <li>{@code error}: {@code message}, and {@code code}, which is also the exit code
 * </ul>
 *
 * <p>θ is the model as one vector of float32 values. It exists only as an order: the tensors stay
 * in the client's own memory, and only fragments of θ pass through the file. Each tensor begins at
 * a multiple of 16, and the values between the tensors and after the last one are 0. All values of
 * a healthy model are finite, also in {@code copied} tensors.
 *
 * <p>The file holds a header of 4,096 bytes and two queues. The header consists of little-endian
 * 64-bit words, which are integers unless marked:
 *
 * <ul>
 *   <li>0, 1, {@code MAGIC}, {@code LAYOUT} (written by the node): the bytes {@code STRGRP}, 0 and
 *       the version; the hash of the layout
 *   <li>2 to 7, 43, 44, 53 to 55, 58 to 60 (written by the node): the state that a restarted node
 *       needs
 *   <li>8, {@code LOADED} (written by the client): 1 once the client serves the queues
 *   <li>9, {@code STEPS} (written by the client): incremented after each optimizer step, before the
 *       outbox is served
 *   <li>10, {@code LOSS} (written by the client): float64: the latest loss, or NaN
 *   <li>11, {@code PAUSES} (written by the client): incremented when a pause begins and when it
 *       ends. While it is odd, the client serves neither queue.
 *   <li>12, {@code FINISH} (written by the client): incremented to request the final consensus; a
 *       step cancels the request
 *   <li>14, {@code WITHDRAWN} (written by the client): set to {@code FINISH} when the client stops
 *       waiting; the other members then do not wait for this one
 *   <li>15, {@code LEARNING_RATE} (written by the client): float64: the learning rate of the latest
 *       step, or 0 if unknown; read only for {@code --equal-weight}
 *   <li>18, 19, {@code INBOX_DONE}, {@code OUTBOX_DONE} (written by the client): records served so
 *       far
 *   <li>20, {@code SERVING_NS} (written by the client): time spent on records so far; the node
 *       keeps it small
 *   <li>21, {@code RESUMED_PROGRESS} (written by the client): the progress at {@code STEPS} = 0 of
 *       a job that resumes from a checkpoint; may be set after joining
 *   <li>22, {@code RESUMED_AGE} (written by the client): set before {@code LOADED}: the steps that
 *       have trained the client's model so far, or 0 for a fresh model
 *   <li>23, {@code LOADS} (written by the client): incremented after the weights were changed on
 *       purpose, before the outbox is served; −1 if no change is to count as a jump
 *   <li>24, {@code HEARTBEAT} (written by the node): rises at least every 100 ms once the node has
 *       joined
 *   <li>25, {@code STEP_LIMIT} (written by the node): the client may begin a step while {@code
 *       STEPS} is below this, or while {@code HEARTBEAT} stands
 *   <li>26, {@code FINISHED} (written by the node): equals {@code FINISH} once θ holds the
 *       consensus; the client serves both queues until then
 *   <li>27, {@code RANK_SIZE} (written by the node): the rank in the upper 32 bits, the number of
 *       live members in the lower
 *   <li>28, {@code PROGRESS} (written by the node): float64: the training that is in the model, to
 *       which each step of one of n members adds 1/n
 *   <li>29, {@code CONSENSUS_SIZE} (written by the node): models in the last consensus
 *   <li>30, 31, {@code INBOX_POSTED}, {@code OUTBOX_POSTED} (written by the node): records posted
 *       so far
 *   <li>32 to 37 (written by the node): pushes (requests and replies) sent, received, applied and
 *       rejected; bytes sent and received
 *   <li>38 to 42 (written by the node): bits per parameter; staleness in steps (float64); pushes
 *       per step (float64); slot; starts of a node
 *   <li>45, {@code SNAPSHOT_WANTED} (written by the node): 1 while the node needs the whole model,
 *       such as for a newcomer
 *   <li>46, {@code RESTARTED} (written by the client): set to 1 before {@code LOADED} if the
 *       client's job has restarted it
 *   <li>47, {@code FINGERPRINT} (written by the client): a hash of the first gradient, or 0
 *   <li>48, {@code ENDED} (written by the node): 1 before the event {@code error} if the group has
 *       finished without the restarted client, which must neither train nor save
 *   <li>49, 50, {@code SAVER}, {@code CONSENSUS_SAVER} (written by the node): 1 if this member
 *       should save checkpoints; 1 if it should save the last consensus
 *   <li>51, {@code RESETS} (written by the node): incremented when a healthy model replaces a
 *       diverged one, for which {@code STEP_LIMIT} holds the client. The client should discard the
 *       gradient at hand and the optimizer's moments.
 *   <li>52, {@code TWINS} (written by the node): the number of peers with the same {@code
 *       FINGERPRINT}
 *   <li>56, {@code LOAD_SCORE} (written by the client): set before {@code LOADED}: the evidence
 *       that the weights were loaded, 0 or more. Among untrained models, the highest score wins. A
 *       client that loads weights before its first step raises the score, and waits for two
 *       heartbeats.
 *   <li>57, {@code LOADING_SINCE_MS} (written by the client): set before {@code LOADED}: an epoch
 *       time, or 0. The client's weights also replace trained models of a lower score that began
 *       after this time.
 *   <li>64 to 127 (written by the client): 32 rows of a metric's key, which is not 0, and its value
 *       (float64). Rows are filled in order, the value first.
 *   <li>128 to 223 (written by the node): 32 rows of a key, the mean of the peers' values
 *       (float64), and the number of those peers
 *   <li>256 to 383 (written by the node): ASCII text, padded with zeros, that names the members for
 *       which the consensus waits
 * </ul>
 *
 * <p>A client must load and store the integer words in program order with its accesses to the
 * queues, as sequentially consistent atomics do. Plain accesses do not suffice on ARM. A running
 * node holds the POSIX record lock of byte 2.
 *
 * <p>Record k of a queue consists of the eight 64-bit words at {@code records} + 64·(k mod {@code
 * slots}). Its first three words are {@code offset}, {@code count} and {@code position}: the record
 * concerns θ[{@code offset} : {@code offset} + {@code count}], and its values are {@code
 * values}[{@code position} : {@code position} + {@code count}]. A fragment may begin and end inside
 * a tensor. Neither side ever waits for the other.
 *
 * <pre>
 * just before each optimizer step, and while waiting for the node:
 *     for each record k of the inbox from INBOX_DONE to INBOX_POSTED − 1:
 *         if record[3] = 0:  fragment ← fragment + values      (a move)
 *         else:              fragment ← values                 (a peer's model, or the consensus)
 *         INBOX_DONE ← k + 1
 *
 * just after each optimizer step, and while waiting for the node:
 *     for each record k of the outbox from OUTBOX_DONE to OUTBOX_POSTED − 1:
 *         values ← fragment;  record[3] ← STEPS;  record[4] ← INBOX_DONE
 *         OUTBOX_DONE ← k + 1
 * </pre>
 *
 * <p>While {@code SNAPSHOT_WANTED} is 1, a client that makes no steps should serve the outbox from
 * another thread, but never at the same time as the inbox. Otherwise a newcomer must wait for that
 * client's next step.
 *
 * <p>With {@code --outer-gain}, moves and reads concern the client's extrapolation of its weights.
 * A record of the outbox that is posted with record[3] = 1 asks for the weights themselves, and a
 * peer's model or the consensus replaces both.
 *
 * <p>Words that a later release has added to the header are 0 for a client that does not know them,
 * and such a client works as before.
 */
package dev.starling.ops.member;
