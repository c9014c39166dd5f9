import { listPhones } from "#schemas/values/typed-text.ts";
import { formatPhone } from "../forms/typed-values.rules.ts";

/** No Vietnamese number, of today's plan or an older one, has more. */
const maxDigits = 11;

const countDigits = (text: string): number => text.replaceAll(/\D/gu, "").length;

/** Dials the first number of a text that was stored as typed. Undefined if its digits are no single number. */
export function phoneHref(phone: string): string | undefined {
  const [first] = listPhones(phone);
  if (first !== undefined) return `tel:${first}`;

  const digits = countDigits(phone);
  return digits > 0 && digits <= maxDigits ? `tel:${phone.replaceAll(/[^\d+]/gu, "")}` : undefined;
}

/** A unit's cell can hold several numbers, and each gets its own link. */
export function PhoneLink({ phone }: { readonly phone: string }) {
  const numbers = listPhones(phone);
  if (numbers.length < 2) return <Dial href={phoneHref(phone)} text={formatPhone(phone)} />;

  const saysMore = /\p{L}/u.test(phone) || countDigits(phone) > numbers.length * maxDigits;
  return (
    <span>
      {numbers.map((number, index) => (
        <>
          {index > 0 && " · "}
          <Dial href={phoneHref(number)} text={formatPhone(number)} />
        </>
      ))}
      {saysMore && <span class="facts">{phone}</span>}
    </span>
  );
}

function Dial({ href, text }: { readonly href: string | undefined; readonly text: string }) {
  if (href === undefined) return <span>{text}</span>;
  return (
    <a class="date" href={href}>
      {text}
    </a>
  );
}
