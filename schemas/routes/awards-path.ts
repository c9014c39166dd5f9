import { routes } from "./routes.ts";

/** One of the register's three views. `province` is a provincial alliance's id. */
export type AwardsView =
  | { readonly year: number; readonly province?: string }
  | { readonly unit: string }
  | { readonly decision: string };

/** The address of a view, or with `routes.awardsSheet` of its workbook. */
export function awardsPath(view: AwardsView, route: () => string = routes.awards): string {
  const query = Object.entries(view).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  return `${route()}?${query.join("&")}`;
}
