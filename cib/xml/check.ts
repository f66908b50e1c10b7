import { SaxesParser } from 'saxes';
import { CibError } from '../result/error.js';

/** Checks well-formedness incrementally, so that a large document does not block the event loop. */
export class XmlCheck {
  private readonly parser = new SaxesParser({ position: true });

  constructor() {
    this.parser.on('error', ({ message }) => {
      throw new CibError('bad_xml', message, { line: this.parser.line, column: this.parser.column });
    });
  }

  /** @throws CibError `bad_xml` */
  write(piece: string): void {
    this.parser.write(piece);
  }

  /**
   * Marks the end of the input.
   * @throws CibError `bad_xml`
   */
  close(): void {
    this.parser.close();
  }
}
