// Made by `make patterns` of the files under tools/generate/templates/. Do not edit.
// swift-format-ignore-file

extension ShellCompletionScript {
  var script: String {
    switch self {
    case .bash: #"""
# bash completion for PROGRAM, written by 'PROGRAM help --completions bash'
_PROGRAM() {
  local words=() word line part=${COMP_WORDS[COMP_CWORD]} at joined=
  for ((at = 1; at <= COMP_CWORD; at++)); do
    word=${COMP_WORDS[at]}
    if [[ $joined || $word == [=:]* ]] && ((${#words[@]})); then
      words[${#words[@]} - 1]+=$word
    else
      words+=("$word")
    fi
    [[ $word == *[=:] ]] && joined=1 || joined=
  done
  [[ $part == [=:] ]] && part=
  local before=${words[${#words[@]} - 1]}
  before=${before%"$part"}
  COMPREPLY=()
  while IFS= read -r line; do
    case $line in
      $'\tfiles' | $'\tdirectories')
        compopt -o filenames
        local only=-f
        [[ $line == *directories ]] && only=-d
        while IFS= read -r word; do COMPREPLY+=("$word"); done < <(compgen "$only" -- "$part")
        ;;
      *)
        word=${line%%$'\t'*}
        [[ $word == *= ]] && compopt -o nospace
        COMPREPLY+=("${word#"$before"}")
        ;;
    esac
  done < <("${1/#\~/$HOME}" help --complete -- "${words[@]}" 2>/dev/null)
}
complete -F _PROGRAM PROGRAM

"""#
    case .zsh: #"""
#compdef PROGRAM
# zsh completion for PROGRAM, written by 'PROGRAM help --completions zsh'
_PROGRAM() {
  local line word says paths found=1
  local -a plain open
  for line in "${(@f)$("${(Q)words[1]/#\~/$HOME}" help --complete -- "${(@Q)words[2,CURRENT]}" 2>/dev/null)}"; do
    word=${line%%$'\t'*}
    says=${line#"$word"}
    says=${says#$'\t'}
    case $word in
      '') paths=$says ;;
      *=) open+=("${word//:/\\:}:$says") ;;
      *) plain+=("${word//:/\\:}:$says") ;;
    esac
  done
  (($#plain)) && _describe PROGRAM plain && found=0
  (($#open)) && _describe PROGRAM open -S '' && found=0
  if [[ -n $paths ]]; then
    compset -P '*='
    [[ $paths == directories ]] && paths=-/ || paths=
    _files $paths && found=0
  fi
  return found
}
if [[ $funcstack[1] == _PROGRAM ]]; then _PROGRAM "$@"; else compdef _PROGRAM PROGRAM; fi

"""#
    case .fish: #"""
# fish completion for PROGRAM, written by 'PROGRAM help --completions fish'
function __PROGRAM_complete
    set -l words (commandline -opc)
    set -l part (commandline -ct)
    for line in ($words[1] help --complete -- $words[2..] "$part" 2>/dev/null)
        switch $line
            case \tfiles
                __fish_complete_path "$part"
            case \tdirectories
                __fish_complete_directories "$part" ''
            case '*'
                echo $line
        end
    end
end
complete -c PROGRAM -f -a '(__PROGRAM_complete)'

"""#
    }
  }
}
