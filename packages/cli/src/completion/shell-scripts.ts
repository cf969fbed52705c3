/** The hidden verb that the scripts call with the words of the line; `complete.ts` says what it prints. */
export const COMPLETE_VERB = '__complete'

/** The completion script of each shell. They ask the installed program, so they stay right after an upgrade. */
export const SHELL_SCRIPTS: Readonly<Record<'bash' | 'zsh' | 'fish', string>> = {
  bash: `# bash completion for windrose
_windrose() {
  local lines
  mapfile -t lines < <(windrose ${COMPLETE_VERB} "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  COMPREPLY=("\${lines[@]:1}")
  COMPREPLY=("\${COMPREPLY[@]%%$'\\t'*}")
  if [[ \${lines[0]-} == files ]]; then compopt -o default; fi
}
complete -F _windrose windrose`,

  zsh: `#compdef windrose
_windrose() {
  local -a lines candidates
  lines=("\${(@f)$(windrose ${COMPLETE_VERB} "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  if [[ $lines[1] == files ]]; then
    compset -P '--*='
    _files
  else
    candidates=("\${(@)lines[2,-1]/$'\\t'/:}")
    _describe windrose candidates
  fi
}
# Loaded from $fpath, this file is the body of the function; else it is sourced.
if [[ $funcstack[1] == _windrose ]]; then _windrose "$@"; else compdef _windrose windrose; fi`,

  fish: `# fish completion for windrose
function __windrose_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l lines (windrose ${COMPLETE_VERB} $words[2..] "$current" 2>/dev/null)
    if test "$lines[1]" = files
        __fish_complete_path (string replace -r -- '^--[^=]*=' '' "$current") |
            string replace -r -- '^' (string match -r -- '^--[a-z-]*=|^' "$current")
    else
        string join \\n -- $lines[2..]
    end
end
complete -c windrose -f -a '(__windrose_complete)'`,
}
