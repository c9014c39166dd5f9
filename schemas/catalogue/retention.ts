/**
 * How long S3 locks a write-once file. Decisions and their evidence are kept permanently, but an object lock needs an
 * end date.
 */
export const retentionSeconds = 70 * 366 * 86_400;
