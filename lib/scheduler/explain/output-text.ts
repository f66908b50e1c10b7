/** The text around quoted output, for the commands and the web page. */
import type { OperationOutput } from './explanation.js';

export function outputHeading({
  resource,
  operation,
  nodes,
  state,
  time,
  result,
  unavailable,
}: OperationOutput): string {
  const subject = `${operation} of ${resource} on ${nodes.join(', ')}`;
  if (unavailable !== undefined) return `No output of the failed ${subject}: ${unavailable}`;
  if (state === 'running') return `Output so far of the ${subject}:`;
  return `Output of the failed ${subject}${result === undefined ? '' : ` (${time}, ${result})`}:`;
}

export function logsCommand(outputs: readonly OperationOutput[]): string | undefined {
  const failed = outputs.find(({ state }) => state === 'failed');
  return failed && `crm resource logs ${failed.resource}`;
}

export function outputLines(outputs: readonly OperationOutput[] = []): string[] {
  const command = logsCommand(outputs);
  return [
    ...outputs.flatMap((output) => [outputHeading(output), ...output.lines.map((line) => `  | ${line}`)]),
    ...(command ? [`For more, run \`${command}\`.`] : []),
  ];
}
