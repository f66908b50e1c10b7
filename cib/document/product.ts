/** Version of Pacemaker whose interface this is. */
export const PACEMAKER_VERSION = '3.0.2';
export const METRONOME_VERSION = '0.5.0-dev';

/** What this is a build of, beside that version. */
export const PRODUCT_BUILD = `metronome-${METRONOME_VERSION}`;
