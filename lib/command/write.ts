/** Of a file that holds what a command has found: a page is for a web server, all else for who may read the CIB. */
export const modeOfOutput = (format: string): number => (format === 'html' ? 0o644 : 0o640);
