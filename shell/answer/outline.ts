import type { Shape } from '../../lib/shape/shape.js';

/** A shape as indented text, one line per member. A named shape is expanded only once. */
export function outline(shape: Shape): string {
  return lines('result', shape, 0, new Set()).join('');
}

function lines(name: string, shape: Shape, depth: number, expanded: Set<string>): string[] {
  const mark = shape.optional ? '?' : '';
  const about = shape.about === undefined ? '' : `  ${shape.about}`;
  const line = `${'  '.repeat(depth)}${name}${mark}: ${kindOf(shape)}${shape.nullable ? ' or null' : ''}${about}\n`;
  return [line, ...childLines(shape, depth + 1, expanded)];
}

function childLines(shape: Shape, depth: number, expanded: Set<string>): string[] {
  switch (shape.kind) {
    case 'object':
      return Object.entries(shape.members).flatMap(([name, each]) => lines(name, each, depth, expanded));
    case 'list':
    case 'byName':
      return childLines(shape.of, depth, expanded);
    case 'either':
      return either(shape.of, depth, expanded);
    case 'named':
      if (expanded.has(shape.name)) return [];
      expanded.add(shape.name);
      return childLines(shape.of(), depth, expanded);
    default:
      return [];
  }
}

/** The members of each alternative that has any. */
function either(shapes: readonly Shape[], depth: number, expanded: Set<string>): string[] {
  const choices = shapes.filter((each) => childLines(each, depth, new Set(expanded)).length > 0);
  if (choices.length < 2) return choices.flatMap((each) => childLines(each, depth, expanded));
  return choices.flatMap((each, at) => [
    `${'  '.repeat(depth)}${at === 0 ? 'either' : 'or'}${each.about === undefined ? '' : `  ${each.about}`}\n`,
    ...childLines(each, depth + 1, expanded),
  ]);
}

/** A short name for the type. */
export function kindOf(shape: Shape): string {
  switch (shape.kind) {
    case 'text':
      return shape.values?.join(' | ') ?? 'text';
    case 'list':
      return `list of ${kindOf(shape.of)}`;
    case 'byName':
      return `${kindOf(shape.of)} by name`;
    case 'either':
      return [...new Set(shape.of.map(kindOf))].join(' or ');
    case 'named':
      return shape.name;
    case 'flag':
      return 'true | false';
    default:
      return shape.kind;
  }
}
