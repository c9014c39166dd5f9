/** Rules for scoring units against a cluster's scoring scale. */
export const scoreRules = {
  /** The maximum points of all criteria must add up to this. */
  totalPoints: 100,
  maxCriteria: 40,
  /**
   * A scorer must give a reason for differing from the previous score by more than this percentage of the maximum
   * points.
   */
  explanationThresholdPercent: 20,
  /** The time that another alliance of the cluster has to check a unit's self-assessment. */
  workingDaysToCheck: 5,
} as const;
