/** Attach display options for the text renderer. They are not enumerable, so JSON output omits them. */
export function withDisplayOptions<Value extends object, Options extends object>(
  value: Value,
  options: Options,
): Value & Options {
  for (const [name, setting] of Object.entries(options)) {
    Object.defineProperty(value, name, { value: setting, enumerable: false });
  }
  return value as Value & Options;
}
