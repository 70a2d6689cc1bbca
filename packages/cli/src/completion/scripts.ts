// The scripts know nothing about commands or options. At each Tab, they pass the words so far to
// `sordini __complete`, so they never go stale. It prints `files` if the shell should complete a
// path. Otherwise it prints `words`, and then one `VALUE<tab>DESCRIPTION` line for each candidate.

export const shells = ["bash", "zsh", "fish"] as const;
export type Shell = (typeof shells)[number];

const bash = String.raw`# Load this completion script with: eval "$(sordini completion bash)"
_sordini() {
  # COMP_WORDS is split at ":" and "=", which would break up HOST:PORT.
  local line=@{COMP_LINE:0:COMP_POINT} words kind value description
  read -a words <<< "$line"
  [[ $line == *[^\\][[:space:]] ]] && words+=("")
  # Bash replaces only $2, which is the part of the last word after such a character.
  local last=@{words[@{#words[@]}-1]} kept=""
  [[ $last == *"$2" ]] && kept=@{last%"$2"}
  words=("@{words[@]/#\~\//$HOME/}")
  COMPREPLY=()
  {
    read -r kind
    while IFS=$'\t' read -r value description; do
      printf -v value %q "@{value#"$kept"}"
      # Bash writes unprintable text as $'...', which protects nothing after an opening quote.
      [[ $value == \$\'* ]] || COMPREPLY+=("$value")
    done
  } < <("@{words[0]}" __complete -- "@{words[@]:1}" 2>/dev/null)
  if [[ $kind == files ]]; then compopt -o default 2>/dev/null; fi
}
complete -F _sordini sordini
`;

const zsh = String.raw`#compdef sordini
# Load this completion script after compinit with: eval "$(sordini completion zsh)"
_sordini() {
  local -a typed lines candidates
  local line
  typed=("@{(@Q)words[1,CURRENT-1]}" "@{(Q)PREFIX}")
  typed=("@{(@)typed/#\~\//$HOME/}")
  lines=("@{(@f)$("$typed[1]" __complete -- "@{(@)typed[2,-1]}" 2>/dev/null)}")
  if [[ $lines[1] == files ]]; then
    compset -P '--[^=]#='
    _files
    return
  fi
  for line in "@{(@)lines[2,-1]}"; do
    line=@{@{line//\\/\\\\}//:/\\:}
    candidates+=("@{@{line%$'\t'}/$'\t'/:}")
  done
  _describe sordini candidates
}
# From a file in $fpath, this script runs as the completion function itself.
if [[ $funcstack[1] == _sordini ]]; then _sordini "$@"; else compdef _sordini sordini; fi
`;

const fish = String.raw`# Load this completion script with: sordini completion fish | source
function __sordini_complete
    set -l typed (commandline -opc | string replace -r '^~/' $HOME/)
    set -l current (commandline -ct | string unescape)
    set -l lines ($typed[1] __complete -- $typed[2..] "$current" 2>/dev/null)
    if test "$lines[1]" = files
        __fish_complete_path "$current"
    else
        string join -- \n $lines[2..]
    end
end
complete -c sordini -f -a '(__sordini_complete)'
`;

/** Returns the script for a shell. */
export function completionScript(shell: Shell): string {
  // The templates write a parameter expansion as @{name}, because JavaScript would expand ${name}.
  return { bash, zsh, fish }[shell].replaceAll("@{", () => "${");
}
