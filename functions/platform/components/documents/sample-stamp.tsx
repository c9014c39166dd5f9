import { decisionDocumentText } from "../../messages/decision-document.messages.ts";

const { sample, noValue } = decisionDocumentText;
const red = "#d10f1a";

/** The sample seal and signature of the PDFs. A real seal is never drawn on a page. */
export const SampleStamp = ({ issuer }: { readonly issuer: readonly string[] }) => (
  <svg class="stamp" viewBox="0 0 200 104" aria-hidden="true">
    <path
      transform="matrix(1.25 0 0 -.54 72 79)"
      d="M4 38C10 70 20 98 25 88 29 78 17 30 14 10 12-4 26 44 32 52 36 57 37 36 41 38 45 40 43 55 48 53 52 51 51 35 55 36 60 38 57 62 62 84 65 96 70 90 66 70 62 50 58 24 66 28 73 32 76 52 82 48 88 44 90 38 97 50M18 22C40 10 70 8 94 26"
      fill="none"
      stroke="#0f33a8"
      stroke-width={1.5}
    />
    <g fill="none" stroke={red}>
      <circle cx={62} cy={52} r={49} stroke-width={2.4} />
      <circle cx={62} cy={52} r={46} stroke-width={0.6} />
      <circle cx={62} cy={52} r={31} stroke-width={0.8} />
    </g>
    <path id="stamp-arc" d="M35 76a36 36 0 1 1 54 0" fill="none" />
    <g fill={red} font-weight="700" text-anchor="middle">
      <text font-size={7.4}>
        <textPath href="#stamp-arc" startOffset="50%">
          {issuer.join(" ")}
        </textPath>
      </text>
      <text x={62} y={55} font-size={17}>
        {sample}
      </text>
      <text x={62} y={64} font-size={4.6}>
        {noValue}
      </text>
      <text x={62} y={94} font-size={8}>
        • {sample} •
      </text>
    </g>
  </svg>
);
