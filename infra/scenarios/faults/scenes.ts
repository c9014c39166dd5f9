import { playTayNguyen } from "../demo/play-tay-nguyen.ts";

/** The scenes of the Tây Nguyên season that some disruptions need, by their Vietnam time. */
export const scenes = {
  dossiers: "2022-10-03T08:30",
  provinceReviews: "2022-10-05T09:00",
  resubmission: "2022-10-06T10:00",
  provinceSubmission: "2022-10-07T14:00",
  clusterVoteOpens: "2022-10-10T08:00",
  lastBallot: "2022-10-16T16:20",
  appraisal: "2022-10-19T09:00",
  councilVoteOpens: "2022-10-24T08:00",
  councilBallots: "2022-10-25T20:00",
  signing: "2022-10-31T08:30",
} as const;

/** Builds a disruption's `fitsScene`. */
export const only =
  (...names: (keyof typeof scenes)[]) =>
  (at: string): boolean =>
    names.some((name) => scenes[name] === at);

/** Reads the season's scenes and session ids from its script, without playing it. */
export async function readScript() {
  const times: string[] = [];
  const { sessions } = await playTayNguyen({
    baseUrl: "",
    scene: (at) => {
      times.push(at);
      return Promise.resolve();
    },
  });
  return { times, sessions };
}
