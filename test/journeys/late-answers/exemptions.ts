/** The POST routes on which no answer can contradict a settled one, under the reason why. */
export const exemptions: Readonly<Record<string, readonly string[]>> = {
  "It changes no record: it looks something up or opens a page.": [
    "/language",
    "/open",
    "/receipts",
    "/sessions/{id}/ballot",
    "/sessions/{id}/papers.docx",
    "/verify",
    "/verify/{number}/{year}",
  ],
  "It begins or ends a sign-in, which answers nothing.": ["/sign-in", "/sign-in/code", "/sign-in/passkey", "/sign-out"],
  "It is public, and its reply must not reveal what is on record. Each request stands for itself.": [
    "/join",
    "/join/code",
    "/nominees/{nomination}",
  ],
  "It is a button that asks for an email. It has no text and no opposite, and the next page shows what stands.": [
    "/decisions/{id}/remind",
    "/desk/nominations/{id}/remind",
    "/desk/remind",
    "/resend",
    "/review/{link}/resend",
    "/sessions/{id}/link",
    "/sign",
  ],
  "It is a button without text or opposite. If it comes too late, its reply says that it did nothing.": [
    "/decisions",
    "/sessions/{id}/close",
  ],
  "It is a button that packs what is on record. The next page shows the latest packing, and what that lacks.": [
    "/review/{link}/submissions/{id}/bundle",
    "/submissions/{id}/bundle",
  ],
  "Another input makes another record or preview, or is refused beside its field.": [
    "/ballot/{link}/nominations/{id}/requests",
    "/nominations/lists/new",
    "/nominations/new",
    "/province/old-awards",
    "/registry/organisations/{organisation}/people",
    "/registry/regulations/new",
    "/registry/sheet",
    "/units/{unit}/earlier-awards",
  ],
  "It adds or removes one item, and nothing that others do can keep an item that it reports as removed.": [
    "/api-keys",
    "/passkeys",
    "/registry/hooks",
    "/registry/personal-data",
  ],
  "A written opinion is secret, so a late reading is refused without being compared, even if it is a repeat.": [
    "/sessions/{id}/opinions/{person}",
  ],
};
