import { isErasedAddress } from "./erased.ts";

/** RFC 2606 reserves `.invalid`. It is not the erased domain, because this person can still ask for an erasure. */
const vacatedDomain = "@vacated.invalid";

/** What stands in the record of somebody who left her mailbox to a successor. It is unique, as every address must be. */
export const toVacatedAddress = (id: string): string => `${id}${vacatedDomain}`;

export const isVacatedAddress = (email: string): boolean => email.endsWith(vacatedDomain);

/** Whether a stored address only fills the place of a real one, and so is neither written to nor shown. */
export const isPlaceholderAddress = (email: string): boolean => isErasedAddress(email) || isVacatedAddress(email);
