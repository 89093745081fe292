#compdef rpcnet
# Completion of rpcnet for zsh. Load it after compinit with: eval "$(rpcnet completion zsh)"
_rpcnet() {
	local program=${(Q)words[1]} result=1
	local -a candidates
	candidates=(${(f)"$("${program/#\~\//$HOME/}" __complete "${words[1,CURRENT-1]} $PREFIX" 2>/dev/null </dev/null)"})
	compset -P 1 '--*='
	if [[ $candidates[1] == :files ]]; then
		_files
		return
	fi
	compadd -S '' -- ${(M)candidates:#*.} && result=0
	compadd -- ${candidates:#*.} && result=0
	return result
}
if [[ $funcstack[1] == _rpcnet ]]; then
	_rpcnet "$@"
else
	compdef _rpcnet rpcnet
fi
