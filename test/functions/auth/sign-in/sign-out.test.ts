import { beforeEach, describe, expect, it, vi } from "vitest";
import { signOut } from "#functions/auth/sign-in/sign-out.handler.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { aViewer, aPageRequest } from "#test/support/a-request.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

let endedSessions: string[];
const { webSessions } = stubDeps({
  webSessions: {
    end: (cookie) => Promise.resolve(void endedSessions.push(cookie)),
    endLongSignIns: () => Promise.resolve(),
  },
});

beforeEach(() => {
  endedSessions = [];
});

describe("signing out", () => {
  const postSignOut = (nonce: string, isSignedIn = true) =>
    signOut(
      { webSessions },
      aPageRequest(
        {
          method: "POST",
          path: "/sign-out",
          form: new URLSearchParams({ nonce }),
          cookies: { session: "mine" },
        },
        isSignedIn ? aViewer("officer") : undefined,
      ),
    );

  it("ends the session in the store and in the browser", async () => {
    const reply = await postSignOut(createCsrfToken("mine"));
    expect(endedSessions).toEqual(["mine"]);
    expect(reply).toMatchObject({
      headers: { location: "/" },
      cookies: [{ name: "session", value: "", maxAge: 0 }],
    });
  });

  it("ends this browser's session even if the search for the others fails", async () => {
    vi.spyOn(webSessions, "endLongSignIns").mockRejectedValueOnce(new Error("The index is unavailable"));
    await expect(postSignOut(createCsrfToken("mine"))).rejects.toThrow("The index is unavailable");
    expect(endedSessions).toEqual(["mine"]);
  });

  it("is refused without a valid CSRF token", async () => {
    await expect(postSignOut("guessed")).rejects.toMatchObject({ name: "Forbidden" });
    expect(endedSessions).toEqual([]);
  });

  it("succeeds for a user who is already signed out", async () => {
    expect((await postSignOut("stale", false)).status).toBe(303);
  });
});
