/**
 * Rules for changing seats. A change to a `deciding` seat needs a second person's approval. These are product defaults
 * that an administrator may change here.
 */
export const seatRules = {
  deciding: ["chairman", "council-chair", "desk", "administrator"],
  /** The deciding roles that sign or chair. The desk approves a change to one only as a last resort. */
  heads: ["chairman", "council-chair"],
  /** The time that the second person has to approve before the proposal lapses. A refusal only falls due. */
  workingDaysToAgree: 5,
  /** How often the approvers of an unanswered refusal are asked again. */
  daysBetweenRefusalRequests: 30,
  /** The time allowed for answering a cooperative's join request before the desk is also asked. */
  workingDaysToConfirm: 3,
  /**
   * For this many days after an appointment or a change of address, the person and the author of the change are not
   * independent of each other.
   */
  coolingOffDays: 30,
} as const;
