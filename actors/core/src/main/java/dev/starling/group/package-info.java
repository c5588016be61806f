/**
 * The decisions of one member of a group of external learners, for both hosts. No class here reads
 * a clock, starts a thread or opens a socket.
 *
 * <p>A group has no coordinator and needs no majority. Each member sends its whole state to every
 * other in a heartbeat, and derives its slot, its rank and its part in the final consensus from
 * what it hears. A host drives two objects, each of which may have its own thread:
 *
 * <pre>
 *   Roster    who is alive; sends through a HeartbeatPort, and yields a GroupView
 *   Member    the duty cycle, given that view and the time; sends through a ModelPort
 *     MemberLifecycle   slot, joining (DonorChoice) and the final Consensus, both by ModelFetch
 *     ModelAnswers      the whole model, for peers that fetch it
 *     MemberExchange    the paired exchange, at the ExchangeRate and within the ProcessorBudget
 *     PeerSpeeds        who is how much faster, for equal weights and for catching up
 *     ModelPrecedence   whose model must be copied rather than averaged
 *     ModelHealth       whether the own model has diverged, and when it is replaced
 *     GroupProgress     the training that is in the model
 *     GroupEnd          who saves, and whether a restarted member is too late
 *     ModelAge          how advanced the model is
 *     MemberGauges      what the trainer reads about its group
 * </pre>
 */
package dev.starling.group;
