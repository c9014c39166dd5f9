/** The registry id of the Vietnam Cooperative Alliance, which has the desk, council and chairman seats. */
export const nationalAllianceId = "lien-minh-htx-viet-nam";
