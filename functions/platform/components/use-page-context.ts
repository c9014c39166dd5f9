import { createContext, useContext } from "hono/jsx";
import type { PageContext } from "../pure/page-context.ts";

const context = createContext<PageContext | undefined>(undefined);

export const PageContextProvider = context.Provider;

/** Returns the context that `htmlReply` was given. Call it only while a page is being rendered. */
export function usePageContext(): PageContext {
  const pageContext = useContext(context);
  if (!pageContext) throw new Error("usePageContext was called outside a page");
  return pageContext;
}
