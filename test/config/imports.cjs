/*
 * The import rules of the house: a folder is a story, and the end of a file's name says what the file
 * may touch. `npm run imports` prints the sentence that was broken.
 */
const rule = (name, comment, from, to) => ({ name, comment, severity: "error", from, to });
const only = (name, comment, path, allowed) => rule(name, comment, { path }, { pathNot: allowed });
const packages = (...names) => names.map((name) => `(^|/)node_modules/${name}(/|$)`);

const node = "^(node:)?[a-z_/]+$";
const pure = ["^schemas/", "^functions/frame/(pure|words)/", "\\.(rules|words)\\.ts$"];

/** Each subject may know those before it; the last three may read all. */
const subjects = [
  "alliances",
  "campaigns",
  "nominations",
  "votes",
  "uploads",
  "decisions",
  "desk",
  "registry",
  "objections",
];
const readers = ["reports", "audit", "api"];

module.exports = {
  forbidden: [
    rule(
      "no-circles",
      "Two files that need each other are one file, or lack a third.",
      {},
      { circular: true },
    ),
    only("schemas-know-zod-only", "schemas/ says what things are, to everyone.", "^schemas/", [
      "^schemas/",
      ...packages("zod"),
    ]),
    only(
      "workflows-know-schemas",
      "workflows/ holds how things move, and no code.",
      "^workflows/",
      ["^workflows/", "^schemas/", "^(node:)?(fs|url)$"],
    ),
    only(
      "rules-are-pure",
      "A .rules.ts decides from what it is given: no world, no request, no package. Let the act fetch and pass it on.",
      "^functions/.*\\.rules\\.ts$|^functions/frame/pure/",
      pure,
    ),
    only(
      "words-are-words",
      "A .words.ts holds what people read, and needs nothing but other words, schemas and pure wording.",
      "^functions/.*\\.words\\.ts$",
      pure,
    ),
    only(
      "mails-are-data",
      "A .mails.ts makes mails out of what it is given; sending is for the act.",
      "^functions/.*\\.mails\\.ts$",
      [...pure, "\\.mails\\.ts$", "^functions/frame/mails/"],
    ),
    only(
      "pages-show",
      "A .page.tsx turns what it is given into markup; fetching is for the act.",
      "^functions/.*\\.page\\.tsx$|^functions/frame/parts/",
      [
        ...pure,
        "\\.page\\.tsx$",
        "^functions/frame/parts/",
        "^functions/frame/assets/paths\\.ts$",
        ...packages("hono"),
      ],
    ),
    rule(
      "a-story-keeps-to-itself",
      "From another story only its rules and words may be used. What two stories share lies at the top of their subject.",
      { path: `^functions/(${subjects.join("|")})/([^/]+)/` },
      {
        path: "^functions/[^/]+/[^/]+/",
        pathNot: ["^functions/$1/$2/", "^functions/(frame|adapters)/", "\\.(rules|words)\\.ts$"],
      },
    ),
    rule(
      "the-top-of-a-subject-is-shared",
      "What lies at the top of a subject serves its stories and cannot need one of them.",
      { path: `^functions/(${subjects.join("|")})/[^/]+$` },
      { path: "^functions/$1/[^/]+/", pathNot: "\\.(rules|words)\\.ts$" },
    ),
    ...subjects.map((subject, at) =>
      rule(
        `${subject}-knows-what-comes-before`,
        `Subjects form no circle. Their order: ${subjects.join(", ")}; then ${readers.join(", ")}, which may read all.`,
        { path: `^functions/${subject}/` },
        { path: `^functions/(${[...subjects.slice(at + 1), ...readers].join("|")})/` },
      ),
    ),
    rule(
      "the-frame-knows-no-subject",
      "frame/ serves every story, so it knows no nomination, vote or decision.",
      { path: "^functions/frame/" },
      { path: `^functions/(${[...subjects, ...readers].join("|")})/` },
    ),
    rule(
      "adapters-come-through-the-world",
      "Ask for a part of the World; adapters/real-world.ts alone knows which adapter it is.",
      { path: "^functions/", pathNot: "^functions/adapters/" },
      { path: "^functions/adapters/", pathNot: "^functions/adapters/real-world\\.ts$" },
    ),
    only(
      "adapters-know-technology",
      "An adapter fits one technology to the World, with pure rules to help.",
      "^functions/adapters/",
      [
        ...pure,
        "^functions/world\\.ts$",
        "^functions/frame/(once|setting|report-failure|retry-on-conflict|mails/.*)\\.ts$",
        "^functions/adapters/",
        "node_modules/",
        node,
      ],
    ),
    only(
      "the-world-is-types",
      "world.ts says what is needed from outside.",
      "^functions/world\\.ts$",
      pure,
    ),
    only(
      "the-manifest-loads-no-code",
      "Both hosts read manifest.ts.",
      "^functions/manifest\\.ts$",
      ["^schemas/"],
    ),
    only(
      "hosts-know-the-manifest",
      "infra/ runs the functions and never imports them.",
      "^infra/",
      ["^infra/", "^functions/manifest\\.ts$", "^workflows/", "^schemas/", "node_modules/", node],
    ),
    rule(
      "hosts-are-apart",
      "infra/aws and infra/local share only what lies directly in infra/.",
      { path: "^infra/(aws|local)/" },
      { path: "^infra/", pathNot: ["^infra/$1/", "^infra/[^/]+$"] },
    ),
    rule(
      "nothing-needs-tests",
      "The product runs without test/.",
      { pathNot: "^test/" },
      { path: "^test/" },
    ),
  ],
  options: {
    tsConfig: { fileName: "tsconfig.json" },
    doNotFollow: { path: "node_modules" },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ["exports"],
      conditionNames: ["import", "require", "node", "default", "types"],
    },
  },
};
