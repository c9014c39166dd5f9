/**
 * Builds an ICC v4 profile for sRGB. It is a tenth of the size of the usual file and has no licence restrictions. The
 * tone curve is the standard's formula rather than a lookup table.
 */
export function buildSrgbProfile(): Uint8Array {
  const tags: readonly (readonly [string, Uint8Array])[] = [
    ["desc", encodeText("sRGB IEC61966-2.1")],
    ["cprt", encodeText("CC0")],
    ["wtpt", xyz([0.9642, 1, 0.8249])],
    // Bradford chromatic adaptation from D65 to the D50 white of the profile connection space.
    ["chad", adaptation],
    ["rXYZ", xyz([0.43607, 0.22249, 0.01392])],
    ["gXYZ", xyz([0.38515, 0.71687, 0.09708])],
    ["bXYZ", xyz([0.14307, 0.06061, 0.7141])],
    ["rTRC", toneCurve],
    ["gTRC", toneCurve],
    ["bTRC", toneCurve],
  ];
  const directory = 128 + 4 + 12 * tags.length;
  const offsets = new Map<Uint8Array, number>();
  let end = directory;
  for (const [, data] of tags) {
    if (offsets.has(data)) continue;
    offsets.set(data, end);
    end += data.length;
  }

  const profile = new Uint8Array(end);
  const view = new DataView(profile.buffer);
  profile.set(buildHeader(end));
  view.setUint32(128, tags.length);
  tags.forEach(([name, data], index) => {
    const offset = offsets.get(data) ?? 0;
    profile.set(Buffer.from(name), 132 + 12 * index);
    view.setUint32(136 + 12 * index, offset);
    view.setUint32(140 + 12 * index, data.length);
    profile.set(data, offset);
  });
  return profile;
}

function buildHeader(length: number): Uint8Array {
  const bytes = new Uint8Array(128);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, length);
  view.setUint32(8, 0x0420_0000);
  bytes.set(Buffer.from("mntrRGB XYZ "), 12);
  [2022, 1, 1].forEach((part, index) => {
    view.setUint16(24 + 2 * index, part);
  });
  bytes.set(Buffer.from("acsp"), 36);
  [0.9642, 1, 0.8249].forEach((part, index) => {
    view.setInt32(68 + 4 * index, toFixedPoint(part));
  });
  return bytes;
}

const toFixedPoint = (value: number) => Math.round(value * 65_536);

function encodeNumbers(type: string, values: readonly number[], headerBytes = 8): Uint8Array {
  const bytes = new Uint8Array(headerBytes + 4 * values.length);
  const view = new DataView(bytes.buffer);
  bytes.set(Buffer.from(type));
  values.forEach((value, index) => {
    view.setInt32(headerBytes + 4 * index, toFixedPoint(value));
  });
  return bytes;
}

const xyz = (values: readonly number[]) => encodeNumbers("XYZ ", values);

const adaptation = encodeNumbers(
  "sf32",
  [1.04788, 0.02292, -0.05022, 0.02958, 0.99048, -0.01708, -0.00925, 0.01508, 0.75168],
);

/** `((x + 0.055) / 1.055) ^ 2.4`, with a linear segment near black. */
const toneCurve = ((): Uint8Array => {
  const bytes = encodeNumbers("para", [2.4, 1 / 1.055, 0.055 / 1.055, 1 / 12.92, 0.04045], 12);
  bytes[9] = 3;
  return bytes;
})();

function encodeText(text: string): Uint8Array {
  const bytes = new Uint8Array(28 + 2 * text.length + ((2 * text.length) % 4));
  const view = new DataView(bytes.buffer);
  bytes.set(Buffer.from("mluc"));
  view.setUint32(8, 1);
  view.setUint32(12, 12);
  bytes.set(Buffer.from("enUS"), 16);
  view.setUint32(20, 2 * text.length);
  view.setUint32(24, 28);
  bytes.set(Buffer.from(text, "utf16le").swap16(), 28);
  return bytes;
}
