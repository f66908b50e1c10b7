import { tryOrUndefined } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { tokenize } from '../../cib/xpath/diagnose.js';
import { isPlain, loadEngine, selectElements } from '../../cib/xpath/select.js';
import type { Candidate } from '../grammar/expectation.js';

/** Continuations of a partial XPath expression: the element names, attributes and values that exist at that point. */
export async function completeXpath(cib: Element, partial: string): Promise<Candidate[]> {
  const offer = (head: string, tails: readonly string[]): Candidate[] =>
    [...new Set(tails)].map((tail) => ({ text: head + tail, open: true }));
  if (partial === '') return offer('', ['//', '/cib/configuration/']);
  const comparison = /@([\w-]+)(\s*!?=\s*)(?:(['"])[^'"]*)?$/.exec(partial);
  if (comparison) {
    const [, name = '', operator, quote = "'"] = comparison;
    const head = partial.slice(0, comparison.index);
    // The value of an nvpair may be a password.
    const elements = name === 'value' ? [] : await elementsAt(cib, `${pathAtEnd(head)}@${name}`);
    const values = elements.flatMap((element) => element.get(name) ?? []).filter((value) => !/['"\\]/.test(value));
    return offer(
      `${head}@${name}${operator}`,
      values.map((value) => `${quote}${value}${quote}]`),
    );
  }
  const head = partial.replace(/@?[\w.-]*$/, '');
  const path = pathAtEnd(head);
  if (!path.endsWith('/')) return [];
  if (partial[head.length] === '@' || partial.endsWith('[')) {
    return offer(`${head}@`, await attributeNamesAt(cib, `${path}@*`));
  }
  return offer(
    head,
    (await elementsAt(cib, `${path}*`)).map(({ name }) => name),
  );
}

export async function attributeNamesAt(cib: Element, expression: string): Promise<string[]> {
  return [...new Set((await elementsAt(cib, expression)).flatMap((element) => element.attributeNames()))];
}

async function elementsAt(cib: Element, expression: string): Promise<Element[]> {
  if (!isPlain(expression)) await loadEngine();
  return tryOrUndefined(() => selectElements(cib, expression)) ?? [];
}

/** The absolute path that the end of a text stands for: `//a[@x and b/` gives `//a/b/`. */
function pathAtEnd(text: string): string {
  /** For each open bracket: the path that its predicate is about, and where its current operand starts. */
  const outer: { context: string; start: number }[] = [];
  let scope = { context: '', start: 0 };
  const pathTo = (end: number): string => {
    const operand = text.slice(scope.start, end).trim();
    return operand.startsWith('/') ? operand : `${scope.context}/${operand}`;
  };
  for (const { text: token, offset } of tokenize(text)) {
    const start = offset + token.length;
    if (token === '[' || token === '(') {
      outer.push(scope);
      scope = { context: token === '[' ? pathTo(offset) : scope.context, start };
    } else if (token === ']' || token === ')') scope = outer.pop() ?? scope;
    else if (/^(and|or|[|,]|!?=)$/.test(token)) scope = { ...scope, start };
  }
  return pathTo(text.length);
}
