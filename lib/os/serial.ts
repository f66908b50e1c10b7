/** The next id for a 32-bit field of a message. It starts again at 1, since protocols reserve 0. */
export const nextSerial = (last: number): number => (last % 0xffff_ffff) + 1;
