import { NotFound } from "#functions/platform/pure/errors.ts";
import { page } from "../page.ts";

/** Responds with the 404 page to any path that matches no route. */
const showNotFound = (): Promise<never> => Promise.reject(new NotFound("No route matches the path"));

export const handler = page({ name: "show-not-found", for: "everyone", run: showNotFound });
