import { provide } from "#functions/platform/inject.ts";
import { readSetting } from "#functions/platform/setting.ts";
import { routes } from "#schemas/routes/routes.ts";
import { dynamoOperation } from "../dynamodb/dynamo-operation.ts";
import { dynamoMailRecords } from "../dynamodb/messaging/dynamo-mail-records.ts";
import { sesMailer } from "../ses/ses-mailer.ts";
import { systemClock, systemRandom } from "../system.ts";
import { ownAlliance } from "./own-alliance.ts";
import { workTable, accessSigning } from "./table-and-keys.ts";

/** Provides the store of outages, silent votes and whether this installation may send. */
export const operation = provide("operation", () =>
  dynamoOperation(workTable(), `${readSetting("INSTALLATION_ID")}/${readSetting("TABLE_NAME")}`),
);

export const mailer = provide("mailer", () =>
  sesMailer(
    workTable(),
    {
      clock: systemClock,
      random: systemRandom,
      sign: accessSigning.sign,
      operation: operation.get(),
      ownAlliance: ownAlliance.get(),
    },
    {
      from: readSetting("MAIL_FROM"),
      dailyLimit: Number(readSetting("MAIL_DAILY_LIMIT")),
      helpLine: readSetting("HELP_LINE"),
      privacyUrl: `${readSetting("PUBLIC_URL")}${routes.privacy()}`,
    },
  ),
);

export const mailRecords = provide("mailRecords", () => dynamoMailRecords(workTable()));
