import { METRONOME_VERSION, PACEMAKER_VERSION, PRODUCT_BUILD } from '../../cib/document/product.js';
import { Element } from '../../cib/xml/element.js';

/** Version of the XML output format (Pacemaker's api-result schema). */
export const API_VERSION = '2.42';

const AUTHOR = 'the metronome project contributors';

export const PRODUCT = {
  text: `Pacemaker ${PACEMAKER_VERSION}\nCompatible interface by metronome ${METRONOME_VERSION}\n`,
  xml: () =>
    new Element('version', {
      program: 'Pacemaker',
      version: PACEMAKER_VERSION,
      author: AUTHOR,
      build: PRODUCT_BUILD,
      features: 'cib',
    }),
};
