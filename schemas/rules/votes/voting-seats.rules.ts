/** Returns whether the role's holder votes in a cluster or in the council. */
export const isVotingRole = (role: string): boolean =>
  role === "cluster-voter" || role === "council-member" || role === "council-chair";
