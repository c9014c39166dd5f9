/** Whether whoever holds a role is a member of bodies that vote. */
export const votes = (role: string): boolean =>
  role === "cluster-voter" || role === "council-member" || role === "council-chair";
