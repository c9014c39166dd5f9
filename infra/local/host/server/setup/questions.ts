import { StartFailure } from "#infra/local/errors.ts";
import { assertDestination } from "../../backup/rsync.ts";
import { readSealSettings } from "../../data-folder/seal-folder.ts";
import { readOwnAlliance } from "../../own-alliance.ts";
import { readHelpLine, readOperatorSettings, readPort, readTrustedProxies } from "../../settings.ts";
import { readAddress, readPublicUrl, readSender, readSmtpUrl } from "../server-settings.ts";
import { type Machine, paths } from "./machine.ts";
import { askMailServer, mailAccountAdvice } from "./mail-server.ts";
import type { Settings } from "./settings-file.ts";
import type { Terminal } from "./terminal.ts";

type Question = {
  readonly name: string;
  readonly text: string;
  /** A terminal lets the operator skip only `none`: without `PROVINCE`, a province would recover as the national system. */
  readonly neededBy: "every-system" | "new-system" | "none";
  /** The answer that Enter gives. */
  readonly suggestion?: string;
  /** Whether the settings so far make the question pointless. */
  readonly isMoot?: (settings: Settings) => boolean;
  /** Throws `StartFailure` for a wrong value. */
  readonly check: (settings: Settings) => unknown;
};

const questions: readonly Question[] = [
  {
    name: "PUBLIC_URL",
    text: "The site's address, such as https://suyton.coop.example",
    neededBy: "every-system",
    check: checkPublicUrl,
  },
  {
    name: "MAIL_FROM",
    text: "The sender of emails, such as Suy Tôn <khong-tra-loi@coop.example>",
    neededBy: "every-system",
    check: ({ MAIL_FROM = "" }) => readSender(MAIL_FROM),
  },
  {
    name: "SMTP_URL",
    text: "The mail server, as smtps://USER:PASSWORD@HOST, percent-encoded",
    neededBy: "every-system",
    check: ({ SMTP_URL = "" }) => readSmtpUrl(SMTP_URL),
  },
  {
    name: "PROVINCE",
    text: 'The province that this system serves, such as Đắk Lắk, or "national"',
    neededBy: "new-system",
    check: readOwnAlliance,
  },
  {
    name: "ADMIN_EMAIL",
    text: "The first administrator's email address",
    neededBy: "new-system",
    check: (settings) => readAddress(settings, "ADMIN_EMAIL"),
  },
  {
    name: "ALARM_EMAIL",
    text: "The email address that gets alarms",
    neededBy: "new-system",
    check: (settings) => readAddress(settings, "ALARM_EMAIL"),
  },
  {
    name: "HELP_LINE",
    text: "The phone number on every page and email, which otherwise show a sample number",
    neededBy: "none",
    check: readHelpLine,
  },
  {
    name: "OPERATOR_NAME",
    text: "The organisation that holds the data, for the privacy notice",
    neededBy: "none",
    check: readOperatorSettings,
  },
  {
    name: "OPERATOR_CONTACT",
    text: "Where people ask about their personal data, such as an email address",
    neededBy: "none",
    check: readOperatorSettings,
  },
  {
    name: "HOSTING_COUNTRY",
    text: "The country in which this machine is, such as Việt Nam",
    neededBy: "none",
    check: readOperatorSettings,
  },
  {
    name: "COPY_TO",
    text: "Where the nightly copy goes, such as keeper@other.coop.example:suy-ton-copies or /mnt/disk/suy-ton-copies",
    neededBy: "none",
    check: checkDestination,
  },
  {
    name: "SEAL_MODE",
    text: 'Who signs decisions: "external" for the office, with its token or in ink, or "mock" for a sample seal without legal force',
    neededBy: "none",
    suggestion: "external",
    // A province issues no national decision, and with a seal of its own the system signs.
    isMoot: ({ PROVINCE, SEAL_DIR }) => Boolean(PROVINCE) || Boolean(SEAL_DIR),
    check: readSealSettings,
  },
];

/** Returns the settings to add to the saved ones. Without a terminal, it throws if a necessary one is missing. */
export async function collectSettings(
  machine: Machine,
  saved: Settings,
  { terminal, isNew }: { readonly terminal: Terminal | undefined; readonly isNew: boolean },
): Promise<Settings> {
  assertSavedSettings(saved);
  const added: Record<string, string> = saved["TRUSTED_PROXIES"] ? {} : { TRUSTED_PROXIES: "127.0.0.1,::1" };
  const open = questions.filter(({ name }) => !isAnswered(saved, name) && (isNew || name !== "ADMIN_EMAIL"));

  if (!terminal) {
    const isNeeded = ({ neededBy }: Question) => neededBy === "every-system" || (neededBy === "new-system" && isNew);
    if (open.some(isMailAccount)) machine.print(mailAccountAdvice);
    assertNoneMissing(open.filter(isNeeded));
    return added;
  }

  for (const question of open) {
    const known = { ...saved, ...added };
    if (question.isMoot?.(known)) continue;
    if (isMailAccount(question)) machine.print(`\n${mailAccountAdvice}`);
    const value = await repeatUntilValid(machine, () =>
      isMailAccount(question) ? askMailServer(terminal, known) : ask(terminal, question),
    );
    if (value !== undefined) added[question.name] = value;
  }
  return added;
}

const isMailAccount = ({ name }: Question) => name === "SMTP_URL";

/** An empty `PROVINCE` is the answer "national". */
const isAnswered = (saved: Settings, name: string) => (name === "PROVINCE" ? name in saved : Boolean(saved[name]));

/** Comes before the questions, so that nobody answers them in vain. */
function assertSavedSettings(saved: Settings): void {
  try {
    for (const { name, check } of questions) if (saved[name]) check(saved);
    readTrustedProxies(saved);
    if (readPort(saved) === 0) throw new StartFailure("PORT is 0, but Caddy needs a fixed port");
    if ((saved["DATA_DIR"] ?? paths.data) !== paths.data)
      throw new StartFailure(`DATA_DIR is set, but the commands and the nightly job use ${paths.data}`);
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error;
    throw new StartFailure(`correct ${paths.settings}, and run setup again: ${error.message}`);
  }
}

function assertNoneMissing(missing: readonly Question[]): void {
  if (missing.length === 0) return;
  const lines = missing.map(({ name, text }) => `${name}: ${text.replace('"national"', '"" for the national system')}`);
  const heading = `nothing was changed. Run setup in a terminal, or add these to ${paths.settings}:`;
  throw new StartFailure([heading, ...lines].join("\n  "));
}

async function repeatUntilValid<Answer>(machine: Machine, askOnce: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    try {
      return await askOnce();
    } catch (error) {
      if (!(error instanceof StartFailure)) throw error;
      machine.print(error.message);
    }
  }
}

/** Returns undefined for a skipped question, which the next run asks again. */
async function ask(
  terminal: Terminal,
  { name, text, neededBy, suggestion, check }: Question,
): Promise<string | undefined> {
  const isNeeded = neededBy !== "none";
  const onEnter = suggestion === undefined ? "skips this" : `chooses ${suggestion}`;
  const answer = await terminal.ask(isNeeded ? `${name}: ${text}` : `${name}: ${text} (Enter ${onEnter})`);
  if (answer === "" && isNeeded) throw new StartFailure(`${name} needs an answer`);
  if (answer === "") return suggestion;
  // systemd refuses the whole file for some of these.
  if (/[\p{C}\p{Zl}\p{Zp}]/u.test(answer)) throw new StartFailure(`${name} has an invisible character: type it again`);
  if (name === "PROVINCE" && /^"?national"?$/iu.test(answer)) return "";

  check({ [name]: answer });
  return answer;
}

function checkPublicUrl({ PUBLIC_URL = "" }: Settings): void {
  // A URL's host may hold quotes and braces, which Caddy would interpret.
  if (/^[\w.:[\]-]+$/u.test(readPublicUrl(PUBLIC_URL).host)) return;
  throw new StartFailure("PUBLIC_URL is malformed: a host name has only letters, digits, hyphens and dots");
}

function checkDestination({ COPY_TO = "" }: Settings): void {
  assertDestination(COPY_TO);
}
