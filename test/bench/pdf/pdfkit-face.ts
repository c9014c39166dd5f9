const file = (name: string) => `node_modules/@expo-google-fonts/tinos/${name}.ttf`;

/** Paths of the full Tinos fonts from which the product's PDF fonts are subset. */
export const pdfkitFace = {
  regular: file("400Regular/Tinos_400Regular"),
  bold: file("700Bold/Tinos_700Bold"),
  italic: file("400Regular_Italic/Tinos_400Regular_Italic"),
  boldItalic: file("700Bold_Italic/Tinos_700Bold_Italic"),
} as const;
