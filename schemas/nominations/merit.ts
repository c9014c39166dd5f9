import * as z from "zod";

export const maxMeritChars = 200;

/** What a nominee is honoured for, in one line. Voters read it, and the decision prints it. */
export const Merit = z.string().min(1).max(maxMeritChars);
