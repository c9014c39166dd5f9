import { defineMessages } from "./catalogue.ts";

/** The one phrase for a nominee who lost a vote. "Chưa được chọn" would suggest that the vote is still to come. */
export const notChosen = defineMessages({
  vi: { label: "Không được chọn", inSentence: "không được chọn" },
  en: { label: "Not chosen", inSentence: "not chosen" },
});
