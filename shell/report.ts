import type { CibError } from '../cib/result/error.js';
import { isLab } from '../lib/os/lab.js';
import { SyntaxFault } from './grammar/fault.js';
import type { Session } from './session.js';

/** Print an expected error, prefixed with the command name unless it is a syntax error or names an object. */
export function report(session: Session, error: CibError): void {
  session.answer?.failWith(error);
  const plain = error instanceof SyntaxFault || session.command === '' || error.place.object !== undefined;
  session.say('error', `${plain ? '' : `${session.command}: `}${error.located}`);
  for (const detail of error.details) session.say('error', detail);
  if (error.code === 'ENOTCONN' && session.env['METRONOME_LAB'] && !isLab(session.env))
    session.say('info', 'this shell is not on a lab node: enter one with `crm lab sh NODE`');
}
