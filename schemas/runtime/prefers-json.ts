/** Whether an `Accept` header requests JSON and not HTML. */
export const prefersJson = (accept = ""): boolean =>
  /\bapplication\/(problem\+)?json\b/.test(accept) && !accept.includes("text/html");
