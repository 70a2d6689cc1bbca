/**
 * Escapes DEL and the C1 controls in JSON text. `JSON.stringify` keeps them, and a terminal may
 * obey them. They can occur only inside strings, so the value stays the same.
 */
export function escapeJsonControls(json: string): string {
  return json.replaceAll(/[\x7f-\x9f]/g, (control) => `\\u00${control.charCodeAt(0).toString(16)}`);
}
