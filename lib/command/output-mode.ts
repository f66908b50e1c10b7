/** The mode of an output file. A web server must be able to read HTML; other formats are as private as the CIB. */
export const outputFileMode = (format: string): number => (format === 'html' ? 0o644 : 0o640);
