import { readFontFile } from "./font-files.ts";
import { instantiateWasm, type WasmModule } from "./wasm-module.ts";
import type { Glyph } from "../drawing/type-face.ts";

/** A glyph with its advance and offsets in thousandths of the font size. */
export type PlacedGlyph = {
  readonly glyph: Glyph;
  readonly advance: number;
  readonly dx: number;
  readonly dy: number;
};

/** A glyph as HarfBuzz places it. Lengths are in thousandths of the font size. */
type ShapedGlyph = {
  readonly id: number;
  /** The index in the text of the first character that the glyph stands for. */
  readonly cluster: number;
  readonly advance: number;
  readonly dx: number;
  readonly dy: number;
};

/** Chooses, orders and positions the glyphs of a text in one script. */
export type Shaper = (text: string) => ShapedGlyph[];

let library: WasmModule | undefined;

/** The size of both `hb_glyph_info_t` and `hb_glyph_position_t`. */
const recordBytes = 20;
const [writableMemory, clusterPerCharacter] = [2, 1] as const;

/** Creates a shaper for a TrueType file. It lives as long as the process. */
export const createShaper = (file: Uint8Array): Shaper => {
  library ??= instantiateWasm(readFontFile("harfbuzz.wasm"));
  const { call, copyIn, view } = library;
  const blob = call("hb_blob_create", copyIn(file), file.length, writableMemory, 0, 0);
  const font = call("hb_font_create", call("hb_face_create", blob, 0));
  call("hb_font_set_scale", font, 1000, 1000);

  return (text) => {
    const buffer = call("hb_buffer_create");
    const characters = copyIn(Buffer.from(text, "utf16le"));
    call("hb_buffer_add_utf16", buffer, characters, text.length, 0, text.length);
    call("free", characters);
    call("hb_buffer_set_cluster_level", buffer, clusterPerCharacter);
    call("hb_buffer_guess_segment_properties", buffer);
    call("hb_shape", font, buffer, 0, 0);
    const length = call("hb_buffer_get_length", buffer);
    const infosAddress = call("hb_buffer_get_glyph_infos", buffer, 0);
    const positions = view(call("hb_buffer_get_glyph_positions", buffer, 0), length * recordBytes);
    const infos = view(infosAddress, length * recordBytes);
    const glyphs = Array.from({ length }, (_, index) => {
      const record = index * recordBytes;
      return {
        id: infos.getUint32(record, true),
        cluster: infos.getUint32(record + 8, true),
        advance: positions.getInt32(record, true),
        dx: positions.getInt32(record + 8, true),
        dy: positions.getInt32(record + 12, true),
      };
    });
    call("hb_buffer_destroy", buffer);
    return glyphs;
  };
};
