/** RFC 2606 reserves `.invalid`, so no email can reach this domain. */
const erasedDomain = "@erased.invalid";

/** What stands in a record in place of an erased address. It is unique, as every address must be. */
export const toErasedAddress = (id: string): string => `${id}${erasedDomain}`;

export const isErasedAddress = (email: string): boolean => email.endsWith(erasedDomain);

export const erasedName = "(đã xóa)";

/** A first administrator's name is their address until they enter one. */
export const eraseIfAddress = (name: string): string => (name.includes("@") ? erasedName : name);
