/** The text around quoted output, for the commands and the web page. */
import type { OperationOutput } from './explanation.js';

export function outputHeading(output: OperationOutput): string {
  const { resource, operation, nodes, state, time, result, unavailable } = output;
  if (output.target !== undefined) return fencingHeading(output);
  const subject = `${operation} of ${resource} on ${nodes.join(', ')}`;
  if (unavailable !== undefined) return `No output of the failed ${subject}: ${unavailable}`;
  if (state === 'running') return `Output so far of the ${subject}:`;
  return `Output of the failed ${subject}${result === undefined ? '' : ` (${time}, ${result})`}:`;
}

function fencingHeading({ resource, operation, target, nodes, time, result, lines }: OperationOutput): string {
  const what = `Fence device ${resource} on ${nodes.join(', ')} failed to ${operation === 'on' ? 'unfence' : 'fence'}`;
  return `${what} ${target} (${time}${result === undefined ? '' : `, ${result}`})${lines.length > 0 ? ':' : '.'}`;
}

export const quotedLines = ({ lines }: Pick<OperationOutput, 'lines'>): string[] => lines.map((line) => `  | ${line}`);

export function logsCommand(outputs: readonly OperationOutput[]): string | undefined {
  const failed = outputs.find(({ state, target }) => state === 'failed' && target === undefined);
  return failed && `crm resource logs ${failed.resource}`;
}

export function outputLines(outputs: readonly OperationOutput[] = []): string[] {
  const command = logsCommand(outputs);
  return [
    ...outputs.flatMap((output) => [outputHeading(output), ...quotedLines(output)]),
    ...(command ? [`For more, run \`${command}\`.`] : []),
  ];
}
