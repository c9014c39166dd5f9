/** Stores the cookies of one origin, like a browser. */
export type CookieJar = {
  readonly store: (response: Pick<Response, "headers">) => void;
  readonly header: () => Readonly<Record<string, string>>;
};

export function createCookieJar(): CookieJar {
  const cookies = new Map<string, string>();
  return {
    store: ({ headers }) => {
      for (const cookie of headers.getSetCookie()) {
        const [pair = "", ...rest] = cookie.split(";");
        const [name = "", ...value] = pair.split("=");
        const isExpired = rest.some((part) => /^\s*max-age=0\s*$/i.test(part));
        if (isExpired) cookies.delete(name.trim());
        else cookies.set(name.trim(), value.join("=").trim());
      }
    },
    header: () => ({ cookie: [...cookies].map(([name, value]) => `${name}=${value}`).join("; ") }),
  };
}
