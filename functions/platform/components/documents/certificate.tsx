import type { CertificatesDocument } from "#schemas/documents/certificate-document.ts";
import type { QrCodeShape } from "#schemas/documents/document.ts";
import { nationalHeading } from "#schemas/documents/national-heading.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";
import { issuedMessages } from "../../messages/issued.messages.ts";
import { QrCode } from "./qr-code.tsx";
import { SampleStamp } from "./sample-stamp.tsx";

type Props = { readonly certificate: CertificatesDocument; readonly code: QrCodeShape };

/** The first holder's certificate, in the words and order of its PDF. */
export function CertificateMiniature({ certificate, code }: Props) {
  const { words, signature, mode, date, holders } = certificate;
  const [holder] = holders;
  const capacity = [signature.above, signature.instead, signature.title].filter(Boolean);
  return (
    <div class="certificate" lang="vi">
      <div>
        <p class="as-typed">
          <b>{[nationalHeading.name, nationalHeading.motto, certificate.authority].join("\n")}</b>
        </p>
        <div>
          <p>{certificate.act}</p>
          <p class="award">{certificate.award}</p>
          <p>{certificate.inscription}</p>
          <p class="awardee">{holder?.name}</p>
          <p>{holder?.about}</p>
          <p>
            <i>{holder?.merit ?? certificate.merit}</i>
          </p>
        </div>
        <div class="foot">
          <div>
            <p>{`${words.decision} ${formatDecisionNumber(certificate.number)}`}</p>
            <p>{formatOfficialDate(date)}</p>
            <p>{`${words.roll} ${holder?.rollNumber ?? ""}`}</p>
            <QrCode label={issuedMessages.vi.qrCode} code={code} />
          </div>
          <div>
            <p>
              <i>{`${certificate.place}, ${formatOfficialDate(date)}`}</i>
            </p>
            <p class="as-typed">
              <b>{capacity.join("\n")}</b>
            </p>
            {mode === "mock" ? <SampleStamp issuer={certificate.issuer} /> : <br />}
            <b>{signature.name}</b>
          </div>
        </div>
      </div>
      {mode === "mock" && <small>{words.sample}</small>}
    </div>
  );
}
