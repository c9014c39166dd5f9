import { page } from "../page.ts";
import { NotFound } from "../pure/errors.ts";

/** Says of an address that leads nowhere that it does, and whom to ask. */
const showNowhere = (): Promise<never> => Promise.reject(new NotFound("address"));

export const handler = page({ name: "show-nowhere", for: "everyone", run: showNowhere });
