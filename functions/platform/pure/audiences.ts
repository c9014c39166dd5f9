import type { RoleName } from "#schemas/registry/registry.ts";

/** The roles that may call a route. Its handler still checks which records the caller may use. */
export type Audience = {
  readonly roles: readonly RoleName[];
  /** Other roles get 404 instead of 403, as does anyone who asks for a record of someone else. */
  readonly hidden?: true;
};

const deskRoles = ["desk", "administrator"] as const;
const blocRoles = ["reviewer", "officer"] as const;

export const audiences = {
  administrators: { roles: ["administrator"] },
  desk: { roles: deskRoles },
  chairman: { roles: ["chairman"] },
  reviewers: { roles: ["reviewer"] },
  officers: { roles: ["officer"] },
  reportReaders: { roles: [...deskRoles, "council-chair", "chairman"] },
  registerReaders: { roles: [...deskRoles, "reviewer", "council-chair", "chairman"] },
  copyConfirmers: { roles: [...deskRoles, "council-chair", "chairman"] },
  provinceManagers: { roles: [...deskRoles, "reviewer"] },
  /** The chairman and the council's chair may only propose an administrator. */
  appointers: { roles: [...deskRoles, "reviewer", "council-chair", "chairman"] },
  /** A reviewer or the desk may write a dossier for a cooperative. */
  dossierAuthors: { roles: [...deskRoles, "reviewer", "officer"] },
  dossierReaders: { roles: [...deskRoles, "reviewer", "officer"], hidden: true },
  peopleListOwners: { roles: ["officer"], hidden: true },
  pledgeSigners: { roles: ["officer", "reviewer", "cluster-voter"], hidden: true },
  /** A cluster's leader is the voter of its leading alliance, and a bloc's a unit's officer. */
  sessionOrganisers: { roles: [...deskRoles, ...blocRoles, "cluster-voter"] },
  blocMembers: { roles: blocRoles, hidden: true },
  clusterMembers: { roles: [...blocRoles, "cluster-voter"], hidden: true },
  meetingAuthors: { roles: [...blocRoles, "cluster-voter"], hidden: true },
  meetingReaders: {
    roles: [...deskRoles, ...blocRoles, "cluster-voter", "council-member", "council-chair"],
    hidden: true,
  },
  scaleEditors: { roles: [...deskRoles, ...blocRoles, "cluster-voter"], hidden: true },
  opinionReaders: {
    roles: [...deskRoles, ...blocRoles, "cluster-voter", "council-member", "council-chair"],
    hidden: true,
  },
} as const satisfies Record<string, Audience>;
