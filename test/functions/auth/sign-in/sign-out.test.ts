import { beforeEach, describe, expect, it } from "vitest";
import { nonceFor } from "../../../../functions/platform/visitor.ts";
import { signOut } from "../../../../functions/auth/sign-in/sign-out.ts";
import { aViewer, aVisit } from "../../../support/a-request.ts";
import { aWorld } from "../../../support/a-fixture.ts";

let ended: string[];
const { webSessions } = aWorld({
  webSessions: { end: (cookie) => Promise.resolve(void ended.push(cookie)) },
});

beforeEach(() => {
  ended = [];
});

describe("signing out", () => {
  const leave = (nonce: string, viewer = true) =>
    signOut({ webSessions })(
      aVisit(
        {
          method: "POST",
          path: "/sign-out",
          form: new URLSearchParams({ nonce }),
          cookies: { session: "mine" },
        },
        viewer ? aViewer("officer") : undefined,
      ),
    );

  it("ends the session in the store and in the browser", async () => {
    const reply = await leave(nonceFor("mine"));
    expect(ended).toEqual(["mine"]);
    expect(reply).toMatchObject({
      headers: { location: "/" },
      cookies: [{ name: "session", value: "", maxAge: 0 }],
    });
  });

  it("is refused to a form that we did not show", async () => {
    await expect(leave("guessed")).rejects.toMatchObject({ name: "Forbidden" });
    expect(ended).toEqual([]);
  });

  it("is no error for who is signed out already", async () => {
    expect((await leave("stale", false)).status).toBe(303);
  });
});
