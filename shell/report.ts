import type { CibError } from '../cib/result/error.js';
import { SyntaxFault } from './grammar/fault.js';
import type { Session } from './session.js';

/** Print an expected error, prefixed with the command name unless it is a syntax error or names an object. */
export function report(session: Session, error: CibError): void {
  const plain = error instanceof SyntaxFault || session.command === '' || error.place.object !== undefined;
  session.say('error', `${plain ? '' : `${session.command}: `}${error.located}`);
  for (const detail of error.details) session.say('error', detail);
}
