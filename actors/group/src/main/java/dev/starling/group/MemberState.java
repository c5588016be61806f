package dev.starling.group;

/**
 * The state on which other members act.
 *
 * @param slot −1 while searching
 * @param incarnation the random tag of this claim of the slot
 * @param hasStarted whether the trainer has been let go, and no longer waits for more members
 * @param isExchanging whether the member answers requests for an exchange
 * @param isResting whether the member has made no step since its last consensus
 * @param stepsBefore the members' mean step count when the member joined
 * @param mean the consensus that this member holds, and offers to the others
 * @param meanTaken the id of the last consensus that this member has taken
 */
public record MemberState(
    Phase phase,
    int slot,
    int incarnation,
    boolean hasStarted,
    boolean isDiverged,
    boolean isExchanging,
    boolean isResting,
    long stepsBefore,
    ProgressOffset progressOffset,
    Origin origin,
    ModelRequest request,
    Mean mean,
    long meanTaken) {}
