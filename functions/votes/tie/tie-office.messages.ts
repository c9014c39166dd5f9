import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { TieOffice } from "#schemas/votes/session-actions.ts";

/** The Vietnamese names are part of a result's sentence, which `verify` compares with the audit chain. */
export const tieOfficeNames = defineMessages<Readonly<Record<TieOffice, string>>>({
  vi: {
    "cluster-leader": "Cụm trưởng",
    "cluster-deputy": "Cụm phó",
    "council-chair": "Chủ tịch Hội đồng Thi đua - Khen thưởng",
    chairman: "Chủ tịch Liên minh HTX Việt Nam",
  },
  en: {
    "cluster-leader": "the cluster’s leader",
    "cluster-deputy": "the cluster’s deputy leader",
    "council-chair": "the chair of the council",
    chairman: "the Alliance’s chairman",
  },
});
